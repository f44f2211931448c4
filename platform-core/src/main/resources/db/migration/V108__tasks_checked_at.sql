-- When a case's tasks were last brought into line with the people who have joined or left. Null if they never were.
alter table review_case add column tasks_checked_at datetime(6) null invisible;
