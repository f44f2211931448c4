package org.candour.application.assurance.learning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.SharingCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.learning.LearningRepository;
import org.candour.application.messaging.mail.LearningNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.rule.Reason;

/** Lets agencies read and answer bulletins and learning events without opening their cases. */
public record SharingService(CommandRunner runner, QueryRunner queries) {
  private static final Pattern ITEM_ID = Pattern.compile("[0-9a-z]{26}");

  /** Returns the bulletins and learning events that the user may see, newest first. */
  public Optional<List<SharedLearning>> list(TenantUser user) {
    return queries.read(
        user,
        request -> read(request, repository(request).casesWithRequests(request.partnership())));
  }

  /** Returns those that await an answer from an agency that the user is responsible for. */
  public static List<SharedLearning> awaiting(RequestContext request) {
    SharedLearningReader reader = new SharedLearningReader(request);
    Set<String> agencies = reader.responsibleFor();
    List<CaseRow> rows = repository(request).casesAwaiting(request.partnership(), agencies);
    List<StoredCase> cases = request.data().cases().inBatches(rows);
    return IntStream.range(0, rows.size())
        .boxed()
        .flatMap(
            index ->
                reader.asRecipient(rows.get(index), cases.get(index).caseFile().journal()).stream())
        .sorted(Comparator.comparing(SharedLearning::day).reversed())
        .filter(item -> awaits(item, agencies))
        .toList();
  }

  /** A bulletin or learning event that awaits an answer, with its case. */
  public record Awaited(String caseId, SharedLearning item) {}

  /**
   * Returns what awaits any of these users of one partnership. Of those who answer for the same
   * agencies, only the first is read for.
   */
  public static List<Awaited> awaitingAny(List<RequestContext> users) {
    Map<Set<String>, SharedLearningReader> readers = new LinkedHashMap<>();
    for (RequestContext user : users) {
      SharedLearningReader reader = new SharedLearningReader(user);
      readers.putIfAbsent(reader.responsibleFor(), reader);
    }
    readers.remove(Set.<String>of());
    if (readers.isEmpty()) {
      return List.of();
    }
    Set<String> everyAgency =
        readers.keySet().stream().flatMap(Set::stream).collect(Collectors.toSet());
    List<Awaited> awaited = new ArrayList<>();
    for (CaseRow row :
        repository(users.get(0)).casesAwaiting(users.get(0).partnership(), everyAgency)) {
      readers.forEach(
          (agencies, reader) ->
              reader.of(row).stream()
                  .filter(item -> awaits(item, agencies))
                  .forEach(item -> awaited.add(new Awaited(row.id(), item))));
    }
    return awaited;
  }

  private static boolean awaits(SharedLearning item, Set<String> agencies) {
    return item.agencies().stream()
        .anyMatch(
            status -> status.awaited() && status.canAnswer() && agencies.contains(status.agency()));
  }

  private static List<SharedLearning> read(RequestContext request, List<CaseRow> rows) {
    SharedLearningReader reader = new SharedLearningReader(request);
    return rows.stream()
        .flatMap(row -> reader.of(row).stream())
        .sorted(Comparator.comparing(SharedLearning::day).reversed())
        .toList();
  }

  /** Returns one of them. For a reader of its case, who sees every answer, it logs the access. */
  public Optional<SharedLearning> view(TenantUser user, String id) {
    return queries.find(
        user,
        request ->
            caseOf(request, id)
                .flatMap(
                    row -> {
                      Optional<SharedLearning> item = find(request, row, id);
                      item.flatMap(SharedLearning::reference)
                          .ifPresent(reference -> request.logAccess(ReadKind.CASE, row.id()));
                      return item;
                    }));
  }

  private static Optional<CaseRow> caseOf(RequestContext request, String id) {
    return ITEM_ID.matcher(id).matches()
        ? repository(request).caseOf(request.partnership(), id)
        : Optional.empty();
  }

  private static Optional<SharedLearning> find(RequestContext request, CaseRow row, String id) {
    return new SharedLearningReader(request)
        .of(row).stream().filter(item -> item.id().equals(id)).findFirst();
  }

  private static LearningRepository repository(RequestContext request) {
    return request.repository(LearningRepository.class);
  }

  public Outcome<SharedLearning> execute(
      TenantUser user, SharingCommand command, CommandOptions options) {
    return runner.onPartnership(
        user,
        command.item(),
        command,
        options,
        context -> write(context, command),
        () -> view(user, command.item()));
  }

  private static SharedLearning write(CommandContext context, SharingCommand command) {
    RequestContext request = context.request();
    CaseRow row = caseOf(request, command.item()).orElseThrow(SharingService::notFound);
    SharedLearning item = find(request, row, command.item()).orElseThrow(SharingService::notFound);
    PartnershipData.StoredJournal journal = context.load(row).journal();
    if (command instanceof SharingCommand.NameAttendee name) {
      requireAgency(item, name.agency());
      new CaseCommandHandler(context)
          .append(
              row,
              journal,
              List.of(
                  new LearningEvent.AttendeeNamed(
                      item.review(),
                      item.id(),
                      name.agency(),
                      name.role(),
                      Map.of(
                          LearningEvent.ATTENDEE,
                          new Value.Text(TextInput.singleLine(name.name()))))));
    } else if (command instanceof SharingCommand.ConfirmLearningShared confirm) {
      requireAgency(item, confirm.agency());
      new CaseCommandHandler(context)
          .append(
              row,
              journal,
              List.of(
                  new LearningEvent.LearningShared(
                      item.review(),
                      item.id(),
                      confirm.agency(),
                      confirm.on(),
                      Map.of(
                          LearningEvent.BRIEFED, LearningCommandHandler.text(confirm.briefed())))));
    } else if (item.canManage()) {
      new LearningNotifier(MailEnqueuer.of(request))
          .remind(row.id(), item.id(), item.awaited(), request.today().toString());
    } else {
      throw RollbackException.refused(
          Reason.authority("Only people who can read the whole review can send reminders."));
    }
    return find(request, row, item.id()).orElseThrow(SharingService::notFound);
  }

  /** The answer is the same for an agency that was not asked, so it does not reveal which were. */
  private static void requireAgency(SharedLearning item, String agency) {
    if (item.agencies().stream()
        .noneMatch(status -> status.agency().equals(agency) && status.canAnswer())) {
      throw RollbackException.refused(
          item.isAt(SharedLearning.Stage.CANCELLED)
              ? Reason.integrity("item", "This learning event was cancelled.")
              : Reason.input(
                  "agency", "Select an agency that was asked and that you can answer for."));
    }
  }

  private static RollbackException notFound() {
    return RollbackException.notFound("item");
  }
}
