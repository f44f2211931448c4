package org.candour.api.policy;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.Casework;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.config.form.EditablePolicy;
import org.candour.config.review.DraftComparison;
import org.candour.config.review.DraftQuestion;
import org.candour.config.review.DraftQuestions;
import org.candour.config.review.DraftReview;
import org.candour.config.review.OrganisationMerge;
import org.candour.proof.ByteString;

/** Reviews one draft for a client, and turns its answers and mergers into revisions. */
record DraftReviewer(Casework casework, TenantUser user, DraftView draft) {

  DraftReviewResponse response() {
    return review(draft.policy())
        .map(
            review ->
                DraftReviewResponse.of(
                    review.comparison(),
                    casework
                        .trials()
                        .preview(
                            user,
                            DryRunService.draft(draft.draft().id()),
                            ByteString.utf8(draft.policy().text())),
                    Optional.of(review)))
        .orElse(DraftReviewResponse.none());
  }

  PolicyDraftCommand answer(JsonRequest json) {
    int revision = json.number("revision");
    Map<String, DraftQuestion.Answer> answers = new LinkedHashMap<>();
    json.objects(
            "answers",
            answer ->
                Map.entry(
                    answer.longText("question", DraftQuestions.MAX_TEXT),
                    new DraftQuestion.Answer(
                        answer.optionalText("choice").orElse(""),
                        answer.optionalNarrative("text").orElse(""))))
        .forEach(answer -> answers.put(answer.getKey(), answer.getValue()));
    json.validate();
    DraftReview review =
        review(text(revision))
            .orElseThrow(
                () ->
                    InvalidRequestException.of(
                        "revision", "Fix this revision’s validation errors first."));
    review
        .questions()
        .validate(answers)
        .forEach(
            (question, error) ->
                json.addError("answers", "has a problem at “" + question + "”.", error + "."));
    json.validate();
    return revise(revision, review.apply(answers));
  }

  PolicyDraftCommand merge(JsonRequest json) {
    int revision = json.number("revision");
    OrganisationMerge merge = new OrganisationMerge(json.text("organisation"), json.text("into"));
    json.validate();
    PolicyText seen = text(revision);
    EditablePolicy policy =
        EditablePolicy.of(seen.text())
            .orElseThrow(
                () -> InvalidRequestException.of("revision", "This revision is not valid YAML."));
    merge
        .validate(policy)
        .forEach(
            (field, error) ->
                json.addError(field, "is not an agency that can be used here.", error + "."));
    json.validate();
    return revise(revision, merge.applyTo(policy, seen.examples()));
  }

  private PolicyDraftCommand revise(int revision, PolicyText policy) {
    return new PolicyDraftCommand.ReviseDraft(
        draft.draft().id(), revision, policy.text(), policy.examples());
  }

  private PolicyText text(int revision) {
    return casework
        .drafts()
        .text(user, draft.draft().id(), revision)
        .orElseThrow(
            () -> InvalidRequestException.of("revision", "The draft has no such revision."));
  }

  private Optional<DraftReview> review(PolicyText policy) {
    return casework
        .versions()
        .find(user, draft.base())
        .flatMap(VersionView::policy)
        .flatMap(base -> DraftComparison.of(base.text(), policy.text()))
        .map(
            comparison ->
                DraftReview.of(
                    comparison, policy.examples(), casework.versions().firstEffectiveDate(user)));
  }
}
