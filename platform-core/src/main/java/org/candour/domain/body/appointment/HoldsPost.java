package org.candour.domain.body.appointment;

/** Appointment to a post, and so to every seat that the post carries. */
public record HoldsPost(String post) implements Holding {}
