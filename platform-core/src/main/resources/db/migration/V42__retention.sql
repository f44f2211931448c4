-- So that the list of what is past its time finds holds, and passes over what is erased, without reading every journal.
-- Both follow from the journal of the case. Invisible, so that "select *" of a node that is not upgraded yet stays as wide.
alter table review_case
    add column held boolean not null default false invisible,
    add column erased_at datetime(6) null invisible;
