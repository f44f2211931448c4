-- A digest of a case's rows in each projection, so that an entry rewrites only those that it changes.
-- They count only while `derived` is all zeros: an earlier release puts its own digest there when it writes.
-- `rewritten` has a bit for each digest that the last update changed.
alter table review_case
  add column access_digest bigint null invisible,
  add column due_digest bigint null invisible,
  add column reviews_digest bigint null invisible,
  add column tasks_digest bigint null invisible,
  add column rewritten tinyint null invisible;
