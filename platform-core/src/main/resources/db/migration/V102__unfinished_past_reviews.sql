-- Finds the imported reviews that may be late without reading those that are finished.
alter table past_review add key past_review_state (partnership, state);
