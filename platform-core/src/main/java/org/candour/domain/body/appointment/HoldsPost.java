package org.candour.domain.body.appointment;

import org.candour.domain.storage.Stored;

/** Appointment to a post, and so to every seat that the post carries. */
@Stored("holds-post")
public record HoldsPost(String post) implements Holding {}
