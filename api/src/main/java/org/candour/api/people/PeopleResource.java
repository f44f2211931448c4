package org.candour.api.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Params;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.Stopped;
import org.candour.api.view.ChainCheck;
import org.candour.api.view.EntryBody;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.people.PeopleView;
import org.candour.casework.record.PeopleHistory;
import org.candour.casework.store.StoredEntry;
import org.candour.edge.AtMost;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for a partnership's people, their appointments and the partnership's own journal.
 */
@Path("partnerships/{partnership}/people")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class PeopleResource {
  /** Body size limit in bytes. A declaration about a person may contain a narrative. */
  private static final int NARRATIVES = 64 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;
  @Inject Config config;

  /**
   * Lists all people with their past, current and planned appointments, and the vacancies on a
   * given date.
   */
  @GET
  public Response list(
      @PathParam("partnership") String partnership, @QueryParam("day") @Nullable String day) {
    Who who = callers.in(partnership);
    return casework
        .people()
        .view(who, Params.day("day", day))
        .map(view -> settled(who).ok(view).build())
        .orElseThrow(Stopped::notFound);
  }

  /**
   * Builds responses that look up unassigned tasks lazily, so that they reflect the entry just
   * recorded.
   */
  private Settled<PeopleView> settled(Who who) {
    return new Settled<>(
        view -> PeopleBody.of(view, who.person(), casework.lists().dueWithNobody(who)),
        PeopleView::tag);
  }

  /** Executes the command selected by {@code do}. */
  @POST
  @Path("entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVES)
  public Response record(
      @PathParam("partnership") String partnership, Form form, @Context HttpHeaders headers) {
    Who who = callers.in(partnership);
    boolean handsOver = config.getOptionalValue("candour.mail.host", String.class).isEmpty();
    Command.OnPeople command =
        PeopleForms.read(form, callers.caller(partnership).framework(), handsOver);
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    return settled(who).answer(casework.people().on(who, command, TermsOf.resting(command, terms)));
  }

  /** Returns the partnership's own journal in order, optionally only after a sequence number. */
  @GET
  @Path("journal")
  public Journal journal(
      @PathParam("partnership") String partnership, @QueryParam("since") @Nullable String since) {
    long after = Params.counter("since", since);
    PeopleHistory history =
        casework.record().ofPartnership(callers.in(partnership)).orElseThrow(Stopped::notFound);
    Map<Long, StoredEntry> stored =
        history.stored().stream()
            .collect(Collectors.toMap(StoredEntry::place, Function.identity()));
    return new Journal(
        ChainCheck.of(history.chainHolds()),
        history.entries().stream()
            .filter(entry -> entry.place() > after)
            .map(
                entry -> {
                  StoredEntry kept = Objects.requireNonNull(stored.get(entry.place()));
                  return EntryBody.of(
                      entry,
                      history.people().names(),
                      Optional.of(kept.previous().hex()),
                      Optional.of(kept.hash().hex()));
                })
            .toList());
  }

  /** The partnership's own journal. */
  public record Journal(ChainCheck chain, List<EntryBody> entries) implements JsonBody {}
}
