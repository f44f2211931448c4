package org.candour.web.admin;

/** View model of the confirmation for closing or reopening a partnership. */
public record ClosePartnershipPage(String id, String name, boolean closed) {}
