-- Finds the few tasks that the business unit has given a target, for the list of everyone's dates.
alter table open_task add key open_task_rule (partnership, rule, due_at);
