-- Finds the few tasks of one step without reading all of their owner's.
alter table open_task add key open_task_step (partnership, step, subject);
