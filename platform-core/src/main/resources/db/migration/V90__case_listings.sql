-- What lists need to know of a case without assessing it. It applies while `derived` is all zeros.
-- projected_until is when time alone may next change the case's projections.
alter table review_case
  add column listing mediumblob null invisible,
  add column projected_until datetime(6) null invisible,
  add key review_case_projected_until (partnership, projected_until),
  add key review_case_next_due (partnership, next_due_at, derived);

-- Finds a person's cases without visiting the others.
alter table case_party add key case_party_party (partnership, party, case_id, valid_until);

-- entries holds the places of the journal entries that describe the action, and version the
-- version of the framework that its review uses.
alter table case_action
  add column review varchar(80) not null default '' invisible,
  add column version int not null default 0 invisible,
  add column entries varchar(1000) not null default '' invisible,
  add key case_action_state (partnership, state, last_day),
  add key case_action_owner (partnership, agency, person);

alter table finding add key finding_shared (partnership, shared);

alter table to_confirm add key to_confirm_waits (partnership, waits, recorded_at);
