import { Modal } from '#web/ui/Modal.tsx';
import { ShortcutList } from './ShortcutList.tsx';

export function ShortcutsHelp({ onClose }: { onClose(): void }) {
  return (
    <Modal label="Keyboard shortcuts" onClose={onClose}>
      <div tabIndex={0} role="group" aria-label="All shortcuts" className="overflow-y-auto px-5 pt-4">
        <ShortcutList />
      </div>
    </Modal>
  );
}
