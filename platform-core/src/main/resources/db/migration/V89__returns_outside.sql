-- Whether a review's returns were collected before it was added to the service.
alter table review_progress add column returns_outside boolean not null default false invisible;
