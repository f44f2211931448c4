package org.candour.application.messaging.mail;

import java.util.Optional;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.domain.learning.SurveyAudience;
import org.candour.engine.PeopleEngine;
import org.candour.engine.assessment.ReviewStatus;

/** Tells the owner of a survey's step that enough people have replied for results to be shown. */
public final class SurveyResultsNotifier {
  private static final String PREFIX = "survey-results#";

  private SurveyResultsNotifier() {}

  public static void enqueue(
      MailEnqueuer context, SurveyRepository.Survey survey, LoadedCase loaded) {
    ReviewStatus review = loaded.assessment().review(survey.review()).orElseThrow();
    context.enqueue(
        review.type().steps().stream()
            .filter(step -> step.items().survey().equals(Optional.of(survey.audience())))
            .flatMap(
                step ->
                    PeopleEngine.recipients(
                        loaded.caseFile(), loaded.assessment(), review, step.owner())
                        .stream())
            .toList(),
        MailKind.YOURS,
        survey.caseId(),
        PREFIX + survey.audience().name(),
        survey.review());
  }

  static boolean handles(String about) {
    return about.startsWith(PREFIX);
  }

  static MailItem render(OutboxRow row, String reference) {
    String audience = SurveyAudience.valueOf(row.about().substring(PREFIX.length())).code();
    return MailItem.of(
        MailKind.YOURS,
        "Read the results of the survey of " + audience + " (" + reference + ")",
        "The survey of "
            + audience
            + " for "
            + reference
            + " has enough replies to show its results. Later replies are added as they arrive.",
        MailItem.Link.to("Read the results", "cases", reference, "learning"));
  }
}
