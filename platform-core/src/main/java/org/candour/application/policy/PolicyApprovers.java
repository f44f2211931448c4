package org.candour.application.policy;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.policy.DraftRepository;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;

/** Determines who may approve policy changes. */
public record PolicyApprovers(RequestContext request) {

  /**
   * Returns whether the caller has an approving role. Does not check authorship, although authors
   * may not approve their own changes.
   */
  boolean isApprover() {
    Set<String> posts = request.framework().approvingPosts();
    return posts.isEmpty()
        ? request.caller().inBusinessUnit()
        : request
            .data()
            .appointments()
            .at(request.now())
            .postsOf(request.person(), request.today())
            .stream()
            .anyMatch(posts::contains);
  }

  /** Returns the approvers who are not among the given authors. */
  List<PersonId> eligible(Set<PersonId> writers) {
    Framework current = request.framework();
    Set<String> posts =
        current.approvingPosts().isEmpty() ? current.businessUnitPosts() : current.approvingPosts();
    LocalDate today = request.today();
    Appointments appointments = request.data().appointments().at(request.now());
    return posts.stream()
        .flatMap(post -> appointments.holdersOf(post, today).stream())
        .distinct()
        .filter(person -> !writers.contains(person))
        .toList();
  }

  /** Returns the advice shown when no eligible approver remains under the version in force. */
  public static String noApproverMessage(Framework current) {
    List<String> posts =
        current.approvingPosts().stream().map(current.register()::postName).toList();
    return posts.isEmpty()
        ? "No one can approve this version because everyone in the business unit has"
            + " edited it. Add another person to the business unit to approve it. If you"
            + " cannot, ask your scrutineer for help."
        : "No one can approve this version. Your policy requires approval by the "
            + Sentence.or(posts)
            + ", and there is no one in that role who has not edited it. Give the role"
            + " to another person so that they can approve it.";
  }

  /** Returns the names of the eligible approvers. */
  List<String> eligibleNames(Set<PersonId> writers) {
    return eligible(writers).stream()
        .map(person -> request.data().nameOf(person))
        .sorted()
        .toList();
  }

  /** Returns the version that awaits the caller's approval. Its authors are not asked. */
  public Optional<Integer> toApprove() {
    DraftRepository drafts = request.repository(DraftRepository.class);
    return isApprover()
        ? drafts.all(request.partnership()).stream()
            .filter(draft -> draft.state() == DraftRow.State.SENT)
            .filter(
                draft ->
                    drafts.revisions(request.partnership(), draft.id()).stream()
                        .noneMatch(saved -> saved.by().equals(request.person())))
            .findFirst()
            .map(draft -> request.data().history().newest() + 1)
        : Optional.empty();
  }
}
