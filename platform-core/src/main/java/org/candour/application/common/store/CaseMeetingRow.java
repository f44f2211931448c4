package org.candour.application.common.store;

/** A meeting paired with its agenda item for the queried case. */
public record CaseMeetingRow(MeetingRow meeting, MeetingItemRow item) {}
