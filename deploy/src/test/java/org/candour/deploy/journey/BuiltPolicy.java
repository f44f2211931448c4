package org.candour.deploy.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.config.builder.BuilderForm;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.ReviewCopy;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.ReviewType;

/** Adds two types of review to a template, from blank, with the builder's forms alone. */
public final class BuiltPolicy {
  private static final String GROUP = "who: safeguarding-partners";

  private EditablePolicy policy;
  private String steps = "";

  private BuiltPolicy(String template) {
    policy = EditablePolicy.of(template).orElseThrow();
  }

  public static String from(String template) {
    BuiltPolicy built = new BuiltPolicy(template);
    built.addLocalReview(built.addPracticeCheck());
    return built.policy.yaml();
  }

  private String addPracticeCheck() {
    String id = addBlank("Practice check");
    add(StepType.TASK, "", "name: Check the practice");
    return id;
  }

  private void addLocalReview(String other) {
    String id = addBlank("Local review");
    String returns = add(StepType.ASK_AGENCIES, "", "deadline: within", "within: 15");
    String decision = add(StepType.DECISION, returns, GROUP);
    save(steps + "." + returns, List.of("needed-until: " + decision));
    add(StepType.NOTIFY, decision);
    String reviewer = add(StepType.APPOINT, decision + "=go-ahead");
    add(StepType.TASK, reviewer, "name: Read the returns");
    String signOff = add(StepType.SIGN_OFF, add(StepType.ATTACH, reviewer));
    add(StepType.ACTION_PLAN, add(StepType.PUBLISH, signOff + "=signed-off"));
    add(
        StepType.OUTSIDE_APPROVAL,
        signOff + "=signed-off",
        "who: who-new",
        "who-new: Inspectorate of Reviews");
    add(StepType.APPROVAL, decision, "who: independent-scrutineer");
    save(
        steps + "." + decision + ".options",
        List.of(
            "new-option.1.name: Defer",
            "new-option.1.next: back",
            "new-option.2.name: Check practice instead",
            "new-option.2.next: start",
            "new-option.2.start: " + other));
    ReviewType review = policy.framework().orElseThrow().pathway(id).orElseThrow();
    assertThat(review.steps()).extracting(StepType::of).contains(StepType.values());
  }

  private String addBlank(String name) {
    ReviewCopy.Added added =
        ReviewCopy.blank(policy, name, "learning review", LocalDate.of(2026, 6, 1));
    policy = EditablePolicy.of(added.text()).orElseThrow();
    steps = "reviews." + added.id() + ".steps";
    return added.id();
  }

  private String add(StepType type, String follows, String... fields) {
    List<String> all = new ArrayList<>(List.of("type: " + type, "follows: " + follows));
    all.addAll(List.of(fields));
    return save(steps, all);
  }

  /** Saves a form as it opened, apart from these fields. Returns the id of what it saved. */
  private String save(String path, List<String> fields) {
    Map<String, List<String>> typed = new HashMap<>();
    fields.stream()
        .map(field -> field.split(": ", 2))
        .forEach(parts -> typed.put(parts[0], List.of(parts[1])));
    BuilderForm form =
        BuilderForm.at(policy, path, name -> typed.getOrDefault(name, List.of())).orElseThrow();
    form.values().asMap().forEach(typed::putIfAbsent);
    BuilderForm.Result result = form.submit(name -> typed.getOrDefault(name, List.of()));
    assertThat(result.errors()).as("%s", fields).isEmpty();
    policy = EditablePolicy.of(result.text()).orElseThrow();
    return PolicyPath.of(result.path()).key();
  }
}
