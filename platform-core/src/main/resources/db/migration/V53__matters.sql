-- A matter, such as a risk or an audit, is stored like a case but is left out of every list and count of cases.
alter table review_case add column matter boolean not null default false invisible;
