package org.candour.web.cases.steps;

import jakarta.ws.rs.Path;

/** Serves the step forms for the case's own duties, which belong to no review. */
@Path("p/{partnership}/cases/{reference}/duties/{step}/{act}")
public class CaseDutyController extends StepController {}
