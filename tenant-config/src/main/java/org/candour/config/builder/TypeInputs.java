package org.candour.config.builder;

import java.util.List;
import org.candour.config.form.FormField;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** The part of a step's form that depends on its type. */
abstract class TypeInputs {
  final StepPlace place;
  final StepType type;

  /** The step as the form first showed it; missing if it is new. */
  final PolicyNode step;

  TypeInputs(StepPlace place, StepType type, PolicyNode step) {
    this.place = place;
    this.type = type;
    this.step = step;
  }

  static TypeInputs of(StepPlace place, StepType type, PolicyNode step) {
    return switch (type) {
      case DECISION, APPROVAL -> new DecisionInputs(place, type, step);
      case OUTSIDE_APPROVAL -> new OutsideApprovalInputs(place, type, step);
      case ATTACH, SIGN_OFF, PUBLISH -> new DocumentInputs(place, type, step);
      default -> new DutyInputs(place, type, step);
    };
  }

  boolean isNew() {
    return !step.exists();
  }

  /** Fills in its own fields and, for a new step, suggests a name and an owner. */
  abstract void fill(FormValues values);

  abstract List<FormField> inputs();

  /** Says what a new step will do. */
  abstract List<BuilderForm.Effect> effects();

  /** Writes the keys of this type on the step at a path, which already has its place. */
  abstract void apply(Entries entries, PolicyDocument document, PolicyPath path);

  /** Returns the outcome that the steps below a new one follow; empty if they follow any. */
  String goesOnWith() {
    return "";
  }

  /** Adds a question that must be answered. */
  PolicyNode ask(
      Entries entries,
      PolicyDocument document,
      PolicyPath path,
      String id,
      String name,
      String takes) {
    PolicyNode question = document.open(path).open("asks").open(id);
    question.set("name", name).set("takes", takes);
    QuestionsForm.require(place.policy, entries, document, question, name);
    return question;
  }
}
