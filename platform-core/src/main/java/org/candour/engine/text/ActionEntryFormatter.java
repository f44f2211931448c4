package org.candour.engine.text;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionAnswered;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.journal.ActionPlanEvent.ActionsReminded;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;

/** Describes entries about recommendations and actions. */
record ActionEntryFormatter(CaseNames names) {
  EntryText text(ActionPlanEvent event) {
    if (event instanceof Recommended recommended) {
      return EntryText.of(
          "Recommendation " + recommendationNumber(recommended.recommendation()),
          origin(recommended.review(), recommended.step()));
    }
    if (event instanceof ActionAgreed actionAgreed) {
      return agreed(actionAgreed);
    }
    if (event instanceof ActionReported actionReported) {
      return EntryText.of(
          "Action "
              + number(actionReported.action())
              + " "
              + progressText(actionReported.progress()));
    }
    if (event instanceof ActionsReminded actionsReminded) {
      return EntryText.of(
          "Chased action "
              + actionsReminded.actions().stream()
                  .map(ActionEntryFormatter::number)
                  .sorted(Comparator.comparing(Integer::valueOf))
                  .collect(Collectors.joining(", ")));
    }
    if (event instanceof ActionChanged actionChanged) {
      return EntryText.of(
          "Action " + number(actionChanged.action()) + " changed",
          ownerAndDeadline(actionChanged.agency(), actionChanged.dueOn()));
    }
    if (event instanceof ActionPlanEvent.ActionTimeRequested asked) {
      return EntryText.of(
          "More time requested for action " + number(asked.action()),
          "Until " + LondonTime.format(asked.until()) + ".");
    }
    if (event instanceof ActionPlanEvent.ActionTimeDeclined declined) {
      return EntryText.of("More time declined for action " + number(declined.action()));
    }
    if (event instanceof ActionAnswered actionAnswered) {
      return EntryText.of(
          "Action "
              + number(actionAnswered.action())
              + (actionAnswered.accepted() ? " signed off" : " reopened"));
    }
    if (event instanceof ActionPlanEvent.RecommendationAnswered answered) {
      if (answered.rewordedAs().isPresent()) {
        return EntryText.of(
            "Recommendation " + recommendationNumber(answered.recommendation()) + " reworded");
      }
      return EntryText.of(
          "Recommendation "
              + recommendationNumber(answered.recommendation())
              + " "
              + answered.response().label().toLowerCase(Locale.UK),
          answered
              .supersededBy()
              .map(id -> "Recommendation " + recommendationNumber(id) + " replaces it.")
              .stream()
              .toArray(String[]::new));
    }
    if (event instanceof ActionPlanEvent.MeasureSet measure) {
      return EntryText.of("Measure set for action " + number(measure.action()));
    }
    if (event instanceof ActionPlanEvent.ImpactCheckBooked booked) {
      return EntryText.of(
          "Impact check booked for action " + number(booked.action()),
          "Due " + LondonTime.format(booked.on()) + ".");
    }
    if (event instanceof ActionPlanEvent.ImpactChecked checked) {
      return EntryText.of(
          "Impact of action " + number(checked.action()) + " checked",
          checked.result().label()
              + checked.next().map(day -> ". Check again by " + LondonTime.format(day)).orElse("")
              + ".");
    }
    return EntryText.GENERIC;
  }

  EntryText text(ProposalEvent event) {
    if (event instanceof ProposalEvent.ActionProposed action) {
      return EntryText.of("Action proposed", ownerAndDeadline(action.agency(), action.dueOn()));
    }
    if (event instanceof ProposalEvent.ProposalAdopted adopted) {
      return EntryText.of("Proposal adopted as " + adopted.adoptedAs().replace('-', ' '));
    }
    return EntryText.of(
        event instanceof ProposalEvent.ProposalRemoved
            ? "Proposal removed"
            : "Recommendation proposed");
  }

  private EntryText agreed(ActionAgreed actionAgreed) {
    String answers =
        actionAgreed
            .recommendation()
            .map(
                id ->
                    id.startsWith(ProposalEvent.ID_PREFIX)
                        ? "It addresses a proposed recommendation."
                        : "It addresses recommendation " + recommendationNumber(id) + ".")
            .orElse("");
    return new EntryText(
        "Action " + number(actionAgreed.action()) + " agreed",
        "",
        Stream.of(
                List.of(ownerAndDeadline(actionAgreed.agency(), actionAgreed.dueOn())),
                answers.isEmpty() ? List.<String>of() : List.of(answers),
                List.of(origin(actionAgreed.review(), actionAgreed.step())))
            .flatMap(List::stream)
            .toList());
  }

  private String ownerAndDeadline(String agency, LocalDate by) {
    return (agency.isEmpty()
            ? ActionStatus.NO_SINGLE_OWNER
            : FrameworkNames.agency(names.framework(), agency))
        + ", due "
        + LondonTime.format(by)
        + ".";
  }

  private String[] origin(String review, Optional<String> step) {
    return step.map(stepId -> "From: " + names.step(review, stepId) + ".").stream()
        .toArray(String[]::new);
  }

  private static String progressText(ActionReported.Progress progress) {
    return switch (progress) {
      case COMMITTED -> "accepted by its owner";
      case UNDER_WAY -> "in progress";
      case DONE -> "sent for sign-off";
      case CANNOT -> "cannot be completed";
    };
  }

  /** Extracts the number from an id: "action-3" gives 3. */
  static String number(String id) {
    return id.substring(id.lastIndexOf('-') + 1);
  }

  private String recommendationNumber(String id) {
    return names.assessment().plan().numberOf(id);
  }
}
