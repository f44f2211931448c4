package org.candour.web.cases.steps;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.edge.AtMost;
import org.candour.journal.StepOf;
import org.candour.pathway.ReviewType;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Quicker;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.eclipse.microprofile.config.Config;

/** Serves the form for each action on a step of a review. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/{act}")
@Controller
@RequestScoped
public class StepController {
  private static final String TEMPLATE = "cases/steps/step.vm";

  /** The action that completes a duty. */
  private static final String DO = "do";

  /** The action that emails a notice, from the page on which the duty is otherwise recorded. */
  private static final String NOTICE = "notice";

  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Config config;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  /** The review id; empty for a duty of the case itself. */
  @PathParam("review")
  @DefaultValue(ReviewType.OF_CASE)
  String review = ReviewType.OF_CASE;

  @PathParam("step")
  String step = "";

  @PathParam("act")
  String act = "";

  @GET
  public Response form(
      @QueryParam("option") @DefaultValue("") String option,
      @QueryParam("asked") @DefaultValue("") String asked,
      @Context SecurityContext security) {
    MultivaluedMap<String, String> chosen = new MultivaluedHashMap<>();
    chosen.putSingle("option", option);
    return option.isEmpty() && !asked.isEmpty()
        ? show(
            422,
            open(security),
            new Submitted(chosen),
            List.of(FieldError.input("option", "Choose one of the answers")))
        : show(200, open(security), new Submitted(chosen), List.of());
  }

  @POST
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = open(security);
    Submitted said = new Submitted(form);
    if (act.equals(NOTICE)) {
      act = DO;
      return notice(view, said, security);
    }
    Optional<StepForm> open = StepForm.of(view, view.caller(), place(), said);
    if (open.isEmpty()) {
      return done(view, said);
    }
    StepForm filled = open.get();
    List<FieldError> wrong = filled.wrong();
    if (!wrong.isEmpty()) {
      return show(422, view, said, wrong);
    }
    Command.OnCase command = filled.command();
    if (command.restsOnView() && !TermsFields.restsOnWhatWasSeen(said)) {
      return show(428, view, said, List.of(TermsFields.unseen()));
    }
    return OutcomePage.of(
        casework.cases().on(view.caller().who(), reference, command, TermsFields.terms(said)),
        done -> Pages.goTo(CaseHead.address(view.caller(), reference), Done.RECORDED),
        (status, reasons) -> {
          CaseView now = open(security);
          return StepForm.of(now, now.caller(), place(), said).isEmpty()
              ? done(now, said)
              : show(status, now, said, reasons.stream().map(filled::wrong).toList());
        });
  }

  private Response notice(CaseView view, Submitted said, SecurityContext security) {
    return OutcomePage.of(
        casework
            .cases()
            .on(
                view.caller().who(),
                reference,
                new Command.SendNotice(review, step),
                TermsFields.terms(said)),
        done -> Pages.goTo(CaseHead.address(view.caller(), reference), Done.NOTICE),
        (status, reasons) -> {
          CaseView now = open(security);
          Submitted nothing = Submitted.nothing();
          return StepForm.of(now, now.caller(), place(), nothing).isEmpty()
              ? done(now, said)
              : show(
                  status,
                  now,
                  nothing,
                  reasons.stream().map(reason -> FieldError.of(reason, "")).toList());
        });
  }

  /**
   * Responds when the action is no longer available, after a double submission or because another
   * user did it first.
   */
  private Response done(CaseView view, Submitted said) {
    StepOf its = new StepOf(review, step);
    String address = CaseHead.address(view.caller(), reference);
    return Quicker.pressedTwice(view, its, said)
        ? Pages.goTo(address, Done.RECORDED)
        : Quicker.page(pages, CaseHead.below(view, "Done already"), view, its, address, said)
            .orElseThrow(NotFoundException::new);
  }

  private StepForm.Place place() {
    return new StepForm.Place(review, step, act);
  }

  private Response show(int status, CaseView view, Submitted said, List<FieldError> wrong) {
    StepPage page = filled(view, said).page(wrong, notice(view));
    return pages.show(
        status, TEMPLATE, CaseHead.below(view, page.heading()).failing(!wrong.isEmpty()), page);
  }

  /** Returns the notice panel, which is empty if this installation sends no email. */
  private NoticePanel notice(CaseView view) {
    boolean sends = config.getOptionalValue("candour.mail.host", String.class).isPresent();
    return sends && act.equals(DO)
        ? casework.notices().of(view.caller().who(), reference).stream()
            .flatMap(List::stream)
            .filter(its -> its.review().equals(review) && its.step().equals(step))
            .findFirst()
            .map(
                its ->
                    NoticePanel.of(
                        its,
                        CaseHead.steps(CaseHead.address(view.caller(), reference), review)
                            + Addresses.of(step, NOTICE),
                        Addresses.of("p", partnership, "mail") + "#not-sent"))
            .orElseGet(NoticePanel::none)
        : NoticePanel.none();
  }

  private StepForm filled(CaseView view, Submitted said) {
    return StepForm.of(view, view.caller(), place(), said).orElseThrow(NotFoundException::new);
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
