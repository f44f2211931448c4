package org.candour.application.meetings;

import java.util.List;

/**
 * A member's attendance at a body's meetings over the last twelve months.
 *
 * @param apologies the number of meetings missed with apologies
 * @param deputies how many of those a deputy attended
 */
public record MemberAttendanceRow(
    String person,
    String name,
    List<String> seats,
    int meetings,
    int came,
    int apologies,
    int deputies) {}
