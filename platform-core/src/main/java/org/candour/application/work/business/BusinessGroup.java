package org.candour.application.work.business;

/** A body or a role that has business of its own. Its id is the body's or the post's. */
public record BusinessGroup(String id, String name, boolean isBody) {}
