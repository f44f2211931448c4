package org.candour.api.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.view.HashChainCheckResponse;
import org.candour.api.common.view.JournalEntryResponse;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.application.records.audittrail.AuditTrailService;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.application.work.worklist.ListService;
import org.candour.http.MaxBodySize;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for a partnership's people, their appointments and the partnership's own journal.
 */
@Path("partnerships/{partnership}/people")
public class PeopleResource extends AbstractResource {
  /** Body size limit in bytes. A declaration about a person may contain a narrative. */
  private static final int MAX_BODY_BYTES = 64 * 1024;

  @Inject PeopleService peopleService;
  @Inject ListService listService;
  @Inject AuditTrailService auditTrailService;
  @Inject EmailAvailability email;

  /**
   * Lists all people with their past, current and planned appointments, and the vacancies on a
   * given date.
   */
  @GET
  public Response list(@QueryParam("day") @Nullable String day) {
    TenantUser user = user();
    return found(
        peopleService
            .view(user, QueryParams.day("day", day))
            .map(view -> responses(user).ok(view).build()));
  }

  /**
   * Builds responses that look up unassigned tasks lazily, so that they reflect the entry just
   * recorded.
   */
  private OutcomeResponses<PeopleView> responses(TenantUser user) {
    return new OutcomeResponses<>(
        view -> PeopleResponse.of(view, user.person(), listService.unassignedWork(user)),
        PeopleView::tag);
  }

  /** Executes the command selected by {@code do}. */
  @POST
  @Path("entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response record(JsonRequest json) {
    TenantUser user = user();
    boolean handsOver = !email.hasServer();
    PeopleCommand command = PeopleCommandParser.read(json, caller().framework(), handsOver);
    CommandOptions options = commandOptions().parse(json);
    json.validate();
    return responses(user)
        .toResponse(
            peopleService.execute(
                user, command, CommandOptionsParser.checkIfMatchPresent(command, options)));
  }

  /** Returns the partnership's own journal in order, optionally only after a sequence number. */
  @GET
  @Path("journal")
  public Journal journal(@QueryParam("since") @Nullable String since) {
    long after = QueryParams.nonNegative("since", since);
    PeopleHistory history = found(auditTrailService.ofPartnership(user()));
    Map<Long, StoredEntry> stored =
        history.stored().stream()
            .collect(Collectors.toMap(StoredEntry::sequence, Function.identity()));
    return new Journal(
        HashChainCheckResponse.of(history.chainHolds()),
        history.entries().stream()
            .filter(entry -> entry.sequence() > after)
            .map(
                entry -> {
                  StoredEntry kept = Objects.requireNonNull(stored.get(entry.sequence()));
                  return JournalEntryResponse.of(
                      entry,
                      history.people().names(),
                      Optional.of(kept.previous().hex()),
                      Optional.of(kept.hash().hex()));
                })
            .toList());
  }

  /** The partnership's own journal. */
  public record Journal(HashChainCheckResponse chain, List<JournalEntryResponse> entries)
      implements JsonResponse {}
}
