-- Whether an imported review had finished, and the case that has taken it over.
alter table past_review
  add column state varchar(20) not null default 'FINISHED' invisible,
  add column continued_in varchar(26) not null default '' invisible;

-- The ordinary action that an imported one has become, and the case or matter that holds it.
alter table past_item
  add column tracked_in varchar(26) not null default '' invisible,
  add column tracked_as varchar(40) not null default '' invisible;
