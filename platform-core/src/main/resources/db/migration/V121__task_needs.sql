-- The date of the work that an undated task holds up or serves, and how many tasks that are due then wait for it.
-- The keys find everyone's undated tasks, and the few dated tasks that are no step's deadline.
alter table open_task
  add column needed_at datetime(6) null invisible,
  add column needed_for smallint not null default 0 invisible,
  add key open_task_ready (partnership, queued, due_at, subject),
  add key open_task_purpose (partnership, purpose, due_at);

-- Home reads the deadlines of the national rules.
alter table due add key due_rule (partnership, rule, due_at);

-- Whether a task's date is a national deadline, and the ids of the steps that stop a review's clock, one to a line.
alter table open_task add column national_date boolean not null default false invisible;
alter table review_progress add column clock_steps text null invisible;
