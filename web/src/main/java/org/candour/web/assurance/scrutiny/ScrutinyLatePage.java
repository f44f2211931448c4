package org.candour.web.assurance.scrutiny;

import java.util.List;
import org.candour.web.reporting.board.LateTable;

/** View model of the late work in each of a scrutineer's partnerships. */
public record ScrutinyLatePage(List<LateTable> partnerships) {}
