package org.candour.config.builder;

import static org.candour.config.builder.PathwayStepForm.NAME;
import static org.candour.config.builder.PathwayStepForm.WHO;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.config.builder.BuilderForm.Effect;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.SectionNames;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** What a task, a return, a notice, an appointment or an action plan needs. */
final class DutyInputs extends TypeInputs {
  private static final String FOR_EACH = "for-each";
  private static final String UNTIL = "needed-until";
  private static final String TELLS = "tells";
  private static final String NOTICE = "notice";
  private static final String APPOINTS = "appoints";
  private static final String NEW_ROLE = "a new role";
  private static final String REVIEWER = "Independent reviewer";

  DutyInputs(StepPlace place, StepType type, PolicyNode step) {
    super(place, type, step);
  }

  @Override
  void fill(FormValues values) {
    values.put(FOR_EACH, step.text("for each"));
    values.put(UNTIL, step.text("needed until"));
    values.putAll(TELLS, step.texts(TELLS));
    values.put(NOTICE, step.text("notice says"));
    values.put(APPOINTS, step.text(APPOINTS));
    if (!isNew()) {
      return;
    }
    switch (type) {
      case ASK_AGENCIES -> {
        values.put(NAME, "Send your agency’s return");
        values.put(WHO, place.inReview() ? "each involved agency" : "every agency");
        place.before.stream()
            .filter(id -> place.typeOf(id) == StepType.DECISION)
            .findFirst()
            .ifPresent(id -> values.put(UNTIL, id));
      }
      case NOTIFY -> {
        values.put(NAME, "Tell the referrer");
        values.put(TELLS, "the referrer");
        values.put(
            NOTICE, place.earlierDecisions().isEmpty() ? "The referral has been received." : "");
      }
      case APPOINT -> {
        values.put(NAME, "Appoint the reviewer");
        values.put(APPOINTS, reviewers().get(0).value());
      }
      case ACTION_PLAN -> values.put(NAME, "Agree the action plan");
      default -> {}
    }
  }

  private List<PolicyFormOption> reviewers() {
    List<PolicyFormOption> roles =
        place.policy.lexicon().options("posts").stream()
            .filter(
                role ->
                    place.policy.root().get("posts").get(role.value()).get("per review").is("yes"))
            .toList();
    return roles.isEmpty() ? PolicyFormOption.listOf(NEW_ROLE, REVIEWER + " (a new role)") : roles;
  }

  @Override
  List<FormField> inputs() {
    List<FormField> inputs = new ArrayList<>();
    if (type == StepType.TASK && place.inReview()) {
      inputs.add(
          FormField.select(
              FOR_EACH,
              "How often is it done?",
              PolicyFormOption.listOf(
                  "", "Once",
                  "family member", "For each family member",
                  "practitioner", "For each practitioner")));
    } else if (type == StepType.APPOINT) {
      inputs.add(FormField.select(APPOINTS, "Which role is filled?", reviewers()));
    } else if (type == StepType.ASK_AGENCIES && place.inReview()) {
      List<String> earlier = place.earlier();
      List<PolicyFormOption> decisions =
          place.order.stepsExcept("").stream()
              .filter(other -> place.order.steps().get(other.value()).has("decision"))
              .filter(other -> !earlier.contains(other.value()))
              .toList();
      inputs.add(
          FormField.select(
              UNTIL,
              "Until when are returns needed?",
              PolicyFormOption.withFirst("", "Until every agency has answered", decisions)));
    }
    if (type == StepType.NOTIFY || step.has(TELLS)) {
      List<PolicyFormOption> recipients =
          place
              .policy
              .lexicon()
              .options(
                  "referrer", "each", "posts", "bodies", "chairs", "agencies", "tags", "outside");
      inputs.add(FormField.of(Widget.BOXES, TELLS, "Who is told?", recipients));
      inputs.add(
          FormField.text(NOTICE, "What does the email say? (optional)")
              .withHint(
                  "The same words are sent in every case. If you leave this empty and tell only the referrer, the email gives the outcome once it is final."));
    }
    return inputs;
  }

  @Override
  List<Effect> effects() {
    return switch (type) {
      case ASK_AGENCIES ->
          List.of(
              new Effect("Request", "The business unit selects the agencies and asks them."),
              new Effect("Returns", "Each agency says what it knows, or sends a nil return."));
      case NOTIFY ->
          List.of(
              new Effect(
                  "Notice",
                  "Candour can email those who have an account or address. A notice does not let them open the case."));
      case APPOINT ->
          List.of(
              new Effect(
                  "Appointed",
                  "Only someone independent can be appointed. Later steps can be given to them."));
      case ACTION_PLAN ->
          List.of(
              new Effect("Plan", "The actions are agreed, each with an owner and a date."),
              new Effect("Progress", "A second step reports on them every 3 months."),
              new Effect("Impact", "A third checks each action 6 months after it is completed."));
      default -> List.of();
    };
  }

  @Override
  void apply(Entries entries, PolicyDocument document, PolicyPath path) {
    PolicyNode changed = document.open(path);
    for (FormField input : inputs()) {
      if (isNew() || entries.changed(input.name())) {
        switch (input.name()) {
          case FOR_EACH -> changed.set("for each", entries.text(FOR_EACH));
          case UNTIL -> changed.set("needed until", entries.text(UNTIL));
          case TELLS -> changed.set(TELLS, entries.all(TELLS));
          case NOTICE -> changed.set("notice says", entries.sentence(NOTICE));
          default -> changed.set(APPOINTS, reviewer(entries, document));
        }
      }
    }
    if (type == StepType.NOTIFY && !changed.has(TELLS)) {
      entries.reject(TELLS, "Select who is told");
    }
    if (!isNew()) {
      return;
    }
    switch (type) {
      case ASK_AGENCIES ->
          changed
              .open("answers")
              .set("given", "Information provided")
              .set("nothing-held", "No information held");
      case APPOINT -> {
        String question = "Is the reviewer independent of the case and the agencies involved?";
        ask(entries, document, path, "independent", question, "yes or no")
            .set("personal", "no")
            .set("must be", "yes");
      }
      case ACTION_PLAN -> addActionPlan(entries, document, path);
      default -> {}
    }
  }

  private String reviewer(Entries entries, PolicyDocument document) {
    if (!entries.is(APPOINTS, NEW_ROLE)) {
      return entries.required(APPOINTS, "Select the role");
    }
    boolean taken = SectionNames.namesExcept(document.root().get("posts"), "").contains(REVIEWER);
    String name = taken ? REVIEWER + " for a case" : REVIEWER;
    PolicyNode role = PolicyNode.empty().set("name", name).set("per review", "yes");
    new SourceInputs(place.policy)
        .defineRule(entries, document, role, "A reviewer is appointed for each review.", "refuse");
    return document.add(PolicyPath.of("posts"), name, role);
  }

  private void addActionPlan(Entries entries, PolicyDocument document, PolicyPath path) {
    PolicyNode plan = document.open(path).set("makes", "actions");
    plan.open("answers").set("agreed", "Agreed").set("none-needed", "No actions are needed");
    PolicyNode progress =
        addAfter(entries, document, path, "Report progress on the actions")
            .set("reports on actions", "yes");
    progress.set("after", List.of(Map.of(path.key(), List.of("agreed"))));
    progress.set(
        "limits", List.of(PolicyNode.empty().set("every", "3 months").set("of", path.key())));
    addAfter(entries, document, path, "Check the impact of a completed action")
        .remove("stage")
        .set("for each", "completed action")
        .set("check after", "6 months")
        .set("even when closed", "yes")
        .set("set by case", "Each check has its own date.");
  }

  /** The step shares the plan's rule only if that does not name the plan. */
  private PolicyNode addAfter(
      Entries entries, PolicyDocument document, PolicyPath plan, String name) {
    PolicyNode added = StepOrder.setName(PolicyNode.empty(), "duty", name);
    added.putAll(document.open(plan).only(List.of("who", "rule", "stage", "even when closed")));
    PolicyNode step = document.open(plan.parent().child(document.add(plan.parent(), name, added)));
    String says = document.open(plan).text("says");
    String own = says.replace("“" + entries.text(NAME) + "”", "“" + name + "”");
    if (!own.equals(says)) {
      new SourceInputs(place.policy)
          .defineRule(entries, document, step, own, document.open(plan).text("level"));
    }
    return step;
  }
}
