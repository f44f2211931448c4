package org.candour.api.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.InstantSource;
import org.candour.api.edge.ApiCallers;
import org.candour.api.problem.Stopped;
import org.candour.casework.command.Period;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.scrutiny.Scrutiny;
import org.candour.tenancy.PersonId;
import org.jspecify.annotations.Nullable;

/** REST endpoint comparing statistics across partnerships. */
@Path("scrutiny")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ComparisonResource {
  @Inject ApiCallers callers;
  @Inject Scrutiny scrutiny;
  @Inject InstantSource clock;

  /** Available only to users whom a partnership has appointed as scrutineer. */
  @GET
  @Paced(Pace.COMPARISON)
  public ScrutinyBody compare(
      @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to) {
    PersonId person = callers.person();
    if (!scrutiny.scrutinises(person)) {
      throw Stopped.notFound();
    }
    Period period = Periods.of(from, to, clock.instant());
    return ScrutinyBody.of(period.from(), period.to(), scrutiny.compare(person, period));
  }
}
