-- Home counts, filters and sorts many rows to show a few. These keys hold what it tests, so that it fetches only those few.
alter table open_task add key open_task_current
    (partnership, owes, due_at, subject, review, step, queued, available_from, purpose, kind, target);
alter table review_progress add key review_progress_worst (partnership, phase, delay_kind, clock_due_at, urgent_at);
alter table case_action add key case_action_listed (partnership, state, last_day, agency, person);
