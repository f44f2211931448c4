package org.candour.web.policy.drafts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Caller;
import org.candour.casework.store.policy.RevisionRow;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.web.form.Dated;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.policy.SeenRevision;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Sends the draft for approval, with its effective date and a summary of the changes. */
@Path("p/{partnership}/policy/draft/proposal")
@Controller
@RequestScoped
public class SendController {
  private static final int LONGEST_SUMMARY = 4000;

  /** A date more years ahead than this is treated as a typing error. */
  private static final int MOST_YEARS = 2;

  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  @Paced(Pace.POLICY)
  public Response form(@Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    DraftView draft = open(caller);
    LocalDate tomorrow = Civil.dayOf(casework.now()).plusDays(1);
    return show(200, caller, draft, SentBefore.of(draft, tomorrow), List.of());
  }

  @POST
  @Paced(Pace.TRIAL)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    DraftView draft = open(caller);
    Submitted said = new Submitted(sent);
    Dated from = Dated.read("from", said);
    List<FieldError> wrong = wrong(said, from);
    if (!wrong.isEmpty()) {
      return show(422, caller, draft, said, wrong);
    }
    LocalDate day = from.when().orElseThrow().day();
    int seen = SeenRevision.in(said.text("revision"), draft.draft());
    return OutcomePage.of(
        casework
            .versions()
            .on(
                caller.who(),
                new Command.SendDraft(draft.draft().id(), seen, day, said.text("summary")),
                TermsFields.terms(said)),
        done -> Pages.goTo(PolicyAddress.proposal(caller, done.version()), Done.SENT_FOR_APPROVAL),
        (status, reasons) -> show(status, caller, draft, said, errors(reasons)));
  }

  /**
   * Maps refusal reasons to errors. Problems in the text or its examples become one link to the
   * checks page, where they are fixed.
   */
  private static List<FieldError> errors(List<Reason> reasons) {
    List<FieldError> errors = new ArrayList<>();
    long written = reasons.stream().filter(SendController::isWritten).count();
    if (written > 0) {
      errors.add(
          FieldError.input(
              SendPage.CHECKS,
              (written == 1
                      ? "One thing in the draft keeps"
                      : written + " things in the draft keep")
                  + " it from being sent. Mend what is wrong first"));
    }
    reasons.stream()
        .filter(reason -> !isWritten(reason))
        .map(SendController::error)
        .forEach(errors::add);
    return errors;
  }

  private static boolean isWritten(Reason reason) {
    return reason.field().filter(its -> its.equals("text") || its.equals("examples")).isPresent();
  }

  private static FieldError error(Reason reason) {
    return FieldError.of(reason, reason.field().filter("from"::equals).orElse(""));
  }

  private List<FieldError> wrong(Submitted said, Dated from) {
    List<FieldError> wrong = new ArrayList<>();
    if (from.wrong().isPresent()) {
      wrong.add(FieldError.input("from", "The day " + from.wrong().get()));
    } else if (from.when().isEmpty()) {
      wrong.add(FieldError.input("from", "Give the day from which it is to hold"));
    } else if (from.when().get().day().isAfter(Civil.dayOf(casework.now()).plusYears(MOST_YEARS))) {
      wrong.add(
          FieldError.input("from", "The day must be within the next 2 years. Check the year"));
    }
    String summary = said.text("summary");
    if (summary.isEmpty()) {
      wrong.add(FieldError.input("summary", "Say what has changed"));
    } else if (summary.length() > LONGEST_SUMMARY) {
      wrong.add(FieldError.input("summary", "What has changed must be shorter"));
    }
    return wrong;
  }

  private DraftView open(Caller caller) {
    return Optional.of(caller)
        .filter(Caller::runs)
        .flatMap(its -> casework.drafts().open(its.who()))
        .orElseThrow(NotFoundException::new);
  }

  /** Returns the draft's authors, including the sender. */
  private static Set<PersonId> writers(Caller caller, DraftView draft) {
    return Stream.concat(
            draft.revisions().stream().map(RevisionRow::by), Stream.of(caller.who().person()))
        .collect(Collectors.toSet());
  }

  private Response show(
      int status, Caller caller, DraftView draft, Submitted said, List<FieldError> wrong) {
    return pages.show(
        status,
        "policy/drafts/send.vm",
        PolicyAddress.belowDraft(caller, "Send for approval").failing(!wrong.isEmpty()),
        SendPage.of(
            caller,
            draft,
            casework.versions().approvers(caller.who(), writers(caller, draft)),
            casework.versions().changesNothing(caller.who(), draft),
            casework.versions().changes(caller.who(), draft),
            casework.versions().undoing(caller.who(), draft),
            casework.now(),
            said,
            wrong));
  }
}
