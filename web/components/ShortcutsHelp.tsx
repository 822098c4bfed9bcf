import { Modal, ModalClose } from '../ui/Modal.tsx';
import { ShortcutList } from './ShortcutList.tsx';

export function ShortcutsHelp({ onClose }: { onClose(): void }) {
  return (
    <Modal label="Keyboard shortcuts" onClose={onClose}>
      <div className="flex items-center justify-between border-b border-line px-5 py-2.5">
        <h2 className="font-semibold">Keyboard shortcuts</h2>
        <ModalClose />
      </div>
      <div tabIndex={0} role="group" aria-label="All shortcuts" className="overflow-y-auto px-5 pt-4">
        <ShortcutList />
      </div>
    </Modal>
  );
}
