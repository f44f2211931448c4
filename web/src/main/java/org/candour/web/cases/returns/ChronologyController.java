package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.ChronologyDates;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPrefill;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Adds, edits and removes the entries of a return's chronology. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return/{agency}/chronology")
public class ChronologyController extends AbstractPageController {
  /** The hidden field that holds the fingerprint of the entry being edited. */
  private static final String EDITED_ENTRY = "was";

  private static final FieldError ENTRY_CHANGED =
      FieldError.input(
          "",
          "This entry was changed or removed in another tab or by someone else. Your version is below. Add it if it is still needed");

  private static final FieldError ENTRY_TYPED =
      FieldError.input(
          "", "You have typed an entry. Add it, or clear it if you have nothing to add");

  /** The action that leaves for the return, and adds any entry that has been typed. */
  private static final String BACK = "back";

  private static final int MAX_ATTEMPTS = 4;

  @Inject ReturnService returnService;

  @GET
  public Response list(@QueryParam("page") @DefaultValue("1") int page) {
    ReturnView view = open();
    Optional<DraftChronology> draft = unsent(view);
    if (draft.isEmpty()) {
      return PageResponses.redirectTo(ReturnPage.url(view));
    }
    return flow(draft.get(), Math.max(1, page), "").show();
  }

  /** Shows the form for editing the entry at a position. */
  @GET
  @Path("{place: \\d{1,4}}")
  public Response entry(@PathParam("place") int position) {
    ReturnView view = open();
    Optional<DraftChronology> draft = unsent(view);
    if (draft.isEmpty() || position < 1 || position > draft.get().entries().size()) {
      return PageResponses.redirectTo(url(view));
    }
    Map<String, Value> entry = draft.get().entries().get(position - 1);
    return flow(draft.get(), DraftChronology.fingerprint(entry))
        .show(
            draft
                .get()
                .whoSeen()
                .prefill(
                    FormPrefill.with(ChronologyPage.ENTRY, draft.get().columns(), entry), entry));
  }

  /** Adds, edits or removes an entry, or answers "none", according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(FormData data) {
    ReturnView view = open();
    Optional<DraftChronology> draft = DraftChronology.of(view);
    if (draft.isEmpty()) {
      return PageResponses.redirectTo(ReturnPage.url(view));
    }
    return switch (data.text("do")) {
      case "remove" ->
          execute(data, current -> current.replace(data.text(EDITED_ENTRY), List.of()));
      case "none" ->
          DraftChronology.isTyped(data)
              ? flow(draft.get(), "").reject(data, List.of(ENTRY_TYPED))
              : execute(data, current -> current.save(new Value.Nil()));
      case BACK ->
          DraftChronology.isTyped(data)
              ? saveEntry(draft.get(), data)
              : PageResponses.redirectTo(ReturnPage.url(view));
      default -> saveEntry(draft.get(), data);
    };
  }

  private Response saveEntry(DraftChronology draft, FormData data) {
    String edited = data.text(EDITED_ENTRY);
    FormAnswers entry = FormAnswers.read(ChronologyPage.ENTRY, draft.columns(), data);
    return flow(draft, edited)
        .check(sent -> checkEntry(draft, entry, data, LondonTime.dayOf(now())))
        .ifValid(
            data,
            () ->
                execute(
                    data,
                    current ->
                        current.replace(
                            edited, List.of(WhoSeenControl.apply(data, entry.values())))));
  }

  static List<FieldError> checkEntry(
      DraftChronology draft, FormAnswers entry, FormData data, LocalDate today) {
    List<FieldError> errors = new ArrayList<>(entry.errors());
    for (GroupSubfield part : draft.field().parts()) {
      String name = ChronologyPage.ENTRY + part.field().id();
      if (part.needed()
          && !entry.values().containsKey(part.field().id())
          && FieldError.messageFor(name, errors).isEmpty()) {
        errors.add(FieldError.input(name, "Enter “" + part.field().label() + "”"));
      }
    }
    Optional.ofNullable(entry.values().get(Chronology.DAY))
        .flatMap(day -> ChronologyDates.dayProblem(day, today))
        .map(problem -> FieldError.input(ChronologyPage.ENTRY + Chronology.DAY, problem))
        .ifPresent(errors::add);
    ChronologyDates.timeProblem(Chronology.timeText(entry.values()))
        .map(problem -> FieldError.input(ChronologyPage.ENTRY + Chronology.TIME, problem))
        .ifPresent(errors::add);
    draft.whoSeen().error(data, entry.values()).ifPresent(errors::add);
    return errors;
  }

  private Response execute(FormData data, Function<DraftChronology, ReturnCommand> change) {
    String edited = data.text(EDITED_ENTRY);
    DraftChronology draft = openDraft();
    FormFlow flow = flow(draft, "");
    if (draft.hasLost(edited)) {
      return flow.conflict(data, List.of(ENTRY_CHANGED));
    }
    return flow.reloading(() -> flow(openDraft(), ""))
        .refusals(reasons -> explain(reasons, edited))
        .submit(
            data,
            options -> saveWithRetry(draft, edited, change, options),
            data.is("do", BACK) ? ReturnPage.url(draft.view()) : url(draft.view()),
            FlashMessage.CHRONOLOGY);
  }

  /**
   * Applies the change again to the current entries after a write conflict, so that a colleague's
   * concurrent edits are kept.
   */
  private Outcome<ReturnLocator> saveWithRetry(
      DraftChronology draft,
      String edited,
      Function<DraftChronology, ReturnCommand> change,
      CommandOptions options) {
    Outcome<ReturnLocator> outcome =
        returnService.execute(user(), reference, change.apply(draft), options);
    for (int attempt = 1;
        attempt < MAX_ATTEMPTS && outcome instanceof Outcome.Changed<?>;
        attempt++) {
      DraftChronology current = openDraft();
      if (current.hasLost(edited)) {
        break;
      }
      outcome = returnService.execute(user(), reference, change.apply(current), options);
    }
    return outcome;
  }

  private List<FieldError> explain(List<Reason> reasons, String edited) {
    boolean stale = reasons.stream().anyMatch(reason -> reason.kind() == Reason.Kind.STALE);
    return stale && openDraft().hasLost(edited)
        ? List.of(ENTRY_CHANGED)
        : reasons.stream().map(reason -> FieldError.of(reason, "")).toList();
  }

  private ReturnView open() {
    return returnService
        .view(user(), new ReturnLocator(reference, review, step, agency))
        .orElseThrow(() -> MissingReturn.in(caseService.view(user(), reference)));
  }

  private DraftChronology openDraft() {
    return found(DraftChronology.of(open()));
  }

  private static Optional<DraftChronology> unsent(ReturnView view) {
    return view.sent().isEmpty() ? DraftChronology.of(view) : Optional.empty();
  }

  private static String url(ReturnView view) {
    return ReturnPage.url(view) + ChronologyPage.PATH;
  }

  private static FormFlow flow(DraftChronology draft, String edited) {
    return flow(draft, 1, edited);
  }

  private static FormFlow flow(DraftChronology draft, int page, String edited) {
    return FormFlow.of(
        "returns/chronology.vm",
        CaseHeader.subpage(draft.view().inCase(), draft.field().label()),
        form -> ChronologyPage.of(draft, page, edited, form.data(), form.errors()));
  }
}
