package org.candour.web.policy.tasks;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.policy.SetupTaskState;
import org.candour.domain.framework.Framework;
import org.candour.proof.ByteString;
import org.candour.web.common.Urls;
import org.candour.web.policy.tasks.SetupStep.Status;

/**
 * Works out the set-up task list from what a partnership has done.
 *
 * @param base the partnership's URL
 * @param first its first version
 * @param latest the newest text that can be read: a draft, or else the latest version
 * @param approval how far its own first version has come
 * @param approver whether a second person can approve it
 * @param hasMembers whether anyone outside the business unit has been added or invited
 * @param skipped the hashes of the tasks that were marked as needing no change
 */
record SetupProgress(
    String base,
    Framework first,
    Framework latest,
    Status approval,
    Status approver,
    boolean hasMembers,
    boolean hasSandbox,
    boolean hasPrivacyNotice,
    boolean hasPublicForm,
    Set<ByteString> skipped) {

  /** A part of the policy to check. Its name is part of a stored key, so do not rename it. */
  enum Part {
    ORGANISATIONS(
        "Check your organisations",
        "Name your council, police force and health partners, and add any others.",
        "/policy/draft/part?at=agencies",
        Framework::agencies),
    ROLES(
        "Check your roles",
        "The jobs that your policy gives tasks to, such as the business manager.",
        "/policy/draft/part?at=posts",
        Framework::posts),
    PANELS(
        "Set up your panels and groups",
        "Who sits on each, who chairs it and its quorum.",
        "/policy/draft/overview/panels",
        Framework::bodies),
    REVIEWS(
        "Set up your types of review",
        "The steps, deadlines and forms of each.",
        "/policy/draft/chapters",
        Framework::reviews);

    private final String task;
    private final String hint;
    private final String path;

    @SuppressWarnings("ImmutableEnumChecker") // a method reference has no state
    private final Function<Framework, Map<String, ?>> section;

    Part(String task, String hint, String path, Function<Framework, Map<String, ?>> section) {
      this.task = task;
      this.hint = hint;
      this.path = path;
      this.section = section;
    }

    ByteString hash() {
      return SetupTaskState.sentenceHash("set-up", name());
    }
  }

  List<SetupStep> policySteps() {
    return Stream.of(Part.values()).map(this::step).toList();
  }

  private SetupStep step(Part part) {
    boolean done =
        skipped.contains(part.hash())
            || approval == Status.COMPLETED
            || !part.section.apply(first).equals(part.section.apply(latest));
    return new SetupStep(
        part.task,
        part.hint,
        base + part.path,
        done ? Status.COMPLETED : Status.TO_DO,
        done ? "" : part.hash().hex());
  }

  /** Whether every part was checked and left as it is, so that there is nothing to approve. */
  private boolean keepsTemplate() {
    return approval == Status.CANNOT_START
        && policySteps().stream().noneMatch(SetupStep::isOutstanding);
  }

  private boolean isSettled() {
    return approval == Status.COMPLETED || keepsTemplate();
  }

  List<SetupStep> launchSteps() {
    String approverRole =
        (first.approvingPosts().isEmpty() ? first.businessUnitPosts() : first.approvingPosts())
            .stream().sorted().findFirst().map(first.register()::postName).orElse("");
    return List.of(
        new SetupStep(
            "Invite an approver",
            "A second person must approve each version. They must not edit the draft.",
            base + "/people/invite?what=" + Urls.encode(approverRole),
            keepsTemplate() && approver != Status.COMPLETED ? Status.OPTIONAL : approver,
            ""),
        new SetupStep(
            "Try your policy",
            "Take a fictional case through it in a practice area.",
            base + "/sandbox",
            hasSandbox ? Status.COMPLETED : Status.OPTIONAL,
            ""),
        new SetupStep(
            "Send your policy for approval",
            approval == Status.CANNOT_START
                ? "The template applies until you change it."
                : "Until your first case is referred, it can start today, and so can a correction. After that, a new version starts the next day at the earliest.",
            switch (approval) {
              case CANNOT_START -> "";
              case TO_DO -> base + "/policy/draft/proposal";
              default -> base + "/policy/versions";
            },
            keepsTemplate() ? Status.NOT_NEEDED : approval,
            ""),
        new SetupStep(
            "Complete your privacy notice",
            "Name your data controller, data protection officer and lawful basis.",
            base + "/privacy/edit",
            hasPrivacyNotice ? Status.COMPLETED : Status.TO_DO,
            ""),
        new SetupStep(
            "Turn on your public referral form",
            "It lets people refer a case without an account.",
            base + "/referrals",
            hasPublicForm ? Status.COMPLETED : Status.OPTIONAL,
            ""),
        new SetupStep(
            "Invite your members",
            "Upload a list of people and their roles."
                + (isSettled() ? "" : " If you change your policy, have it approved first."),
            base + "/people/import",
            hasMembers ? Status.COMPLETED : Status.TO_DO,
            ""));
  }

  List<SetupStep> existingWork() {
    return List.of(
        new SetupStep(
            "Add a review already under way",
            "One page for each, with its real dates."
                + (isSettled()
                    ? ""
                    : " If you change your policy, have it approved first, because the review will follow it."),
            base + "/under-way",
            Status.OPTIONAL,
            ""),
        new SetupStep(
            "Import past reviews",
            "From your tracker, so that reports include them.",
            base + "/history/import/reviews",
            Status.OPTIONAL,
            ""),
        new SetupStep(
            "Import an action plan",
            "Open actions can become tasks for their owners.",
            base + "/history/import/actions",
            Status.OPTIONAL,
            ""));
  }
}
