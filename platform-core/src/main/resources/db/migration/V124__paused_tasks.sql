-- Whether a task is contact with a family who must not be approached.
alter table open_task add column paused boolean not null default false invisible;
