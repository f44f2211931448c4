package org.candour.web.people.admin;

/** View model of the confirmation for closing or reopening a partnership. */
public record ClosePartnershipPage(String id, String name, boolean closed) {}
