package org.candour.web.cases.referral;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/**
 * The cycle of the public form for one type of review. The answers live only in the page until they
 * are sent.
 */
record PublicReferralFlow(
    PublicReferralService service, PublicReferralPages pages, ReferralForm form, Instant now) {
  /** The version of the policy whose questions the visitor saw. */
  private static final String POLICY = "policy";

  private static final Set<String> ON_CHECK_PAGE = Set.of("file", PublicReferralService.SENDING);

  Response show() {
    return flow().show(data());
  }

  /** Shows the check page, or the questions again. */
  Response check() {
    FormData data = data();
    return flow()
        .ifValid(data.is("stage", "change") ? data : data.with("stage", "check"), this::show);
  }

  /**
   * Sends the referral, if it is still valid.
   *
   * @param rateLimit takes a token, or says how long to wait
   */
  Response send(
      ReferralFileStore.Uploads files,
      Supplier<Optional<Duration>> rateLimit,
      boolean hasMailServer) {
    FormData data = data().with("stage", "send");
    return flow()
        .ifValid(
            data,
            () ->
                rateLimit
                    .get()
                    .map(this::tooMany)
                    .orElseGet(
                        () ->
                            flow()
                                .submit(
                                    data,
                                    options ->
                                        service.send(pages.partnership(), form.command(), files),
                                    receipt -> pages.receipt(receipt, hasMailServer))));
  }

  private Response tooMany(Duration wait) {
    FieldError error =
        FieldError.input(
            PublicReferralService.SENDING,
            "Too many referrals have been sent from your network. "
                + pages.open().otherWay()
                + " Or keep this page open and try again in "
                + Plural.count(wait.toMinutes() + 1, "minute"));
    return Response.fromResponse(flow().reject(data(), List.of(error)))
        .status(Response.Status.TOO_MANY_REQUESTS)
        .header(HttpHeaders.RETRY_AFTER, wait.toSeconds() + 1)
        .build();
  }

  private FormData data() {
    return form.formData().with(POLICY, version());
  }

  private String version() {
    return Integer.toString(form.framework().version());
  }

  private FormFlow flow() {
    return FormFlow.of(view -> page(view.errors()))
        .check(data -> policyChange())
        .check(data -> form.errors())
        .check(data -> form.familyErrors(now))
        .refusals(reasons -> reasons.stream().map(this::atControl).toList())
        .preview(
            data -> service.check(pages.partnership(), form.command()),
            (data, valid) -> pages.check(form));
  }

  private FormPage page(List<FieldError> errors) {
    boolean answersAreValid =
        !errors.isEmpty()
            && errors.stream().map(FieldError::control).allMatch(ON_CHECK_PAGE::contains);
    return answersAreValid ? pages.check(form) : pages.questions(form, errors);
  }

  private FieldError atControl(Reason reason) {
    return reason
        .field()
        .filter(ON_CHECK_PAGE::contains)
        .map(control -> FieldError.of(reason, control))
        .orElseGet(() -> form.atControl(reason));
  }

  /**
   * Stops once if the policy has changed, and gives back each answer that no longer has a question.
   */
  private List<FieldError> policyChange() {
    if (form.formData().is(POLICY, version())) {
      return List.of();
    }
    List<String> controls =
        Stream.concat(
                form.type().referral().facts().stream().map(FormAnswers.FACT::concat),
                form.type().referral().askedQuestions().stream()
                    .map(question -> FormAnswers.ANSWER + question.field().id()))
            .toList();
    List<FieldError> errors = new ArrayList<>();
    errors.add(
        FieldError.input(
            "",
            "Our policy changed while you were filling in this form. Check the questions, then continue"));
    for (FormData.HiddenField field : form.formData().carried()) {
      boolean isAnswer =
          field.name().startsWith(FormAnswers.FACT) || field.name().startsWith(FormAnswers.ANSWER);
      if (isAnswer
          && controls.stream()
              .noneMatch(control -> (field.name() + "-").startsWith(control + "-"))) {
        errors.add(
            FieldError.input(
                "",
                "We no longer ask “"
                    + label(field)
                    + "”. Copy your answer if you need it: "
                    + field.value()));
      }
    }
    return errors;
  }

  /**
   * Answers a request for a form that is off or never existed alike, and gives back what was typed.
   */
  static Response closed(FormData data) {
    List<AnswerLine> typed =
        data.carried().stream()
            .filter(field -> !Set.of(POLICY, "shown", "sure", "agency").contains(field.name()))
            .map(field -> new AnswerLine(label(field), field.value()))
            .sorted(Comparator.comparing(AnswerLine::label))
            .toList();
    return PageResponses.show(
        Response.Status.NOT_FOUND.getStatusCode(),
        "cases/referral/public-closed.vm",
        Page.plain("This form is not taking referrals"),
        typed);
  }

  private static String label(FormData.HiddenField field) {
    return field.name().isEmpty()
        ? ""
        : Sentence.ofId(field.name().replaceFirst("^(fact|answer)-(?=.)", ""));
  }
}
