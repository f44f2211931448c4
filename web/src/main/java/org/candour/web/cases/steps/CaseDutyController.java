package org.candour.web.cases.steps;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.Path;

/** Serves the step forms for the case's own duties, which belong to no review. */
@Path("p/{partnership}/cases/{reference}/duties/{step}/{act}")
@Controller
@RequestScoped
public class CaseDutyController extends StepController {}
