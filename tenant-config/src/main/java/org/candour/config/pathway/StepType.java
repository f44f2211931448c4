package org.candour.config.pathway;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;

/** What an author chooses when adding a step. A policy does not store it: its keys imply it. */
public enum StepType {
  TASK("Work", "Task", "Someone does something and records it."),
  ASK_AGENCIES("Work", "Ask agencies", "Each agency sends a return."),
  NOTIFY("Work", "Notify", "Tell the referrer, a group or someone outside."),
  DECISION("Decisions", "Decision", "A person or group chooses an outcome."),
  APPROVAL("Decisions", "Approval", "Someone approves a decision or sends it back."),
  APPOINT("Report and actions", "Appoint a reviewer", "Choose someone independent of the case."),
  ATTACH("Report and actions", "Attach a document", "A report, a summary or terms of reference."),
  SIGN_OFF(
      "Report and actions", "Sign off a document", "Someone agrees one version or sends it back."),
  OUTSIDE_APPROVAL(
      "Report and actions",
      "Approval by an outside body",
      "Send them the signed-off document, then record their reply."),
  PUBLISH("Report and actions", "Publish", "Release the version that was signed off."),
  ACTION_PLAN(
      "Report and actions",
      "Action plan",
      "Agree actions, report progress and check their impact.");

  private final String group;
  private final String label;
  private final String hint;

  StepType(String group, String label, String hint) {
    this.group = group;
    this.label = label;
    this.hint = hint;
  }

  public static Optional<StepType> named(String name) {
    return Stream.of(values()).filter(type -> type.name().equals(name)).findFirst();
  }

  /** Returns a step's type. A duty that fits no other is a task. */
  public static StepType of(Step step) {
    if (step instanceof Step.Obligation duty) {
      return ofDuty(duty);
    } else if (step instanceof Step.Endorsement reply) {
      return reply.outcomes().stream().anyMatch(EndorsementOutcome::needsNewVersion)
          ? OUTSIDE_APPROVAL
          : APPROVAL;
    }
    return step.signsOffDocument() ? SIGN_OFF : DECISION;
  }

  private static StepType ofDuty(Step.Obligation duty) {
    StepItems items = duty.items();
    if (duty.publishes().isPresent()) {
      return PUBLISH;
    } else if (duty.appoints().isPresent()) {
      return APPOINT;
    } else if (duty.owner() instanceof Owner.ByAgency) {
      return ASK_AGENCIES;
    } else if (items.makesPlan()
        || items.reportsOnActions()
        || items.isFor(StepItems.ForEach.COMPLETED_ACTION)) {
      return ACTION_PLAN;
    } else if (!duty.recipients().isEmpty()) {
      return NOTIFY;
    }
    return duty.questions().stream().anyMatch(PathwayQuestion::isUpload) ? ATTACH : TASK;
  }

  /** Returns the key that holds the name of a step of this type. */
  public String key() {
    return switch (this) {
      case DECISION, SIGN_OFF -> "decision";
      case APPROVAL, OUTSIDE_APPROVAL -> "endorsement";
      default -> "duty";
    };
  }

  public String group() {
    return group;
  }

  public String label() {
    return label;
  }

  public String hint() {
    return hint;
  }
}
