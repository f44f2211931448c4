package org.candour.api.lists;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Params;
import org.candour.api.json.BadInput;
import org.candour.api.json.Codes;
import org.candour.api.problem.Stopped;
import org.candour.api.scrutiny.Periods;
import org.candour.casework.Casework;
import org.candour.casework.actions.ActionsWanted;
import org.candour.casework.command.Who;
import org.candour.casework.request.Lists;
import org.candour.edge.ListAnswer;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.scrutiny.Scrutiny;
import org.jspecify.annotations.Nullable;

/** REST endpoint that exports whole lists as spreadsheets, without paging. */
@Path("partnerships/{partnership}/spreadsheets")
@RequestScoped
public class SpreadsheetsResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;
  @Inject Scrutiny scrutiny;
  @Inject InstantSource clock;

  @PathParam("partnership")
  String partnership = "";

  /** Exports cases, newest first; {@code text} filters by reference prefix. */
  @GET
  @Path("cases")
  @Paced(Pace.EXPORT)
  public Response cases(@QueryParam("text") @DefaultValue("") String text) {
    return ListAnswer.of(casework.lists().casesFile(who(), text, List.of()));
  }

  /** Exports deadlines, soonest first. */
  @GET
  @Path("deadlines")
  @Paced(Pace.EXPORT)
  public Response deadlines(
      @QueryParam("mine") @Nullable String mine,
      @QueryParam("due") @DefaultValue("all") String due) {
    Lists.Wanted wanted =
        new Lists.Wanted(Params.yes("mine", mine), one("due", due, Lists.Wanted.Due.class));
    return ListAnswer.of(casework.lists().dueFile(who(), wanted));
  }

  /** Exports the actions arising from reviews. */
  @GET
  @Path("actions")
  @Paced(Pace.EXPORT)
  public Response actions(
      @QueryParam("agency") @DefaultValue("") String agency,
      @QueryParam("type") @DefaultValue("") String type,
      @QueryParam("which") @DefaultValue("open") String which,
      @QueryParam("text") @DefaultValue("") String text) {
    ActionsWanted wanted =
        new ActionsWanted(agency, type, one("which", which, ActionsWanted.Which.class), text);
    return ListAnswer.of(casework.actions().file(who(), wanted));
  }

  /**
   * Exports a period's reviews and their statistics, for users who scrutinise or administer the
   * partnership.
   */
  @GET
  @Path("figures")
  @Paced(Pace.COMPARISON)
  public Response figures(
      @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to) {
    return scrutiny
        .file(who(), Periods.of(from, to, clock.instant()), Optional.empty())
        .map(ListAnswer::of)
        .orElseThrow(Stopped::notFound);
  }

  private Who who() {
    return callers.caller(partnership).who();
  }

  private static <E extends Enum<E>> E one(String name, String given, Class<E> type) {
    Map<String, E> all = Codes.all(type);
    return Optional.ofNullable(all.get(given))
        .orElseThrow(
            () ->
                BadInput.of(
                    name, "“" + name + "” takes one of " + String.join(", ", all.keySet()) + "."));
  }
}
