-- So that the list of what is past its time finds holds, and passes over what is erased, without reading every journal.
-- Both follow from the journal of the case.
alter table review_case
    add column held boolean not null default false,
    add column erased_at datetime(6) null;
