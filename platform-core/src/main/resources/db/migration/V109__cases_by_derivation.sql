-- Home finds the cases that an earlier release last wrote. With this key it need not pass over all the others.
alter table review_case add key review_case_derived (partnership, derived);
