package org.candour.web.assurance.scrutiny;

import java.util.List;

/** View model of every board's copy of a joint audit's report, for its author. */
public record JointCopiesPage(List<ScrutinyReportPage> copies) {}
