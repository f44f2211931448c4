-- A task whose inputs have yet to arrive comes last in its case.
alter table open_task add column awaits_inputs boolean not null default false invisible;
