package org.candour.web.meetings.packs;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.packs.PackDispatch;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.meetings.MeetingTaskLinks;

/**
 * What the business unit checks before it sends a meeting's pack.
 *
 * @param papers what has yet to be sent
 * @param late whether they follow an earlier pack
 * @param repeat whether everything has been sent already
 * @param previewUrl the URL of those papers; empty if they have to be built first
 * @param emailed the names of the recipients who will be emailed
 * @param notEmailed the names of the other recipients
 * @param questions the policy's questions that the pack itself does not answer
 * @param asksWhy whether to ask why the procedure is not followed
 */
public record SendPackPanel(
    String meetingUrl,
    boolean cancelled,
    List<PackDispatch.Paper> papers,
    boolean late,
    boolean repeat,
    List<String> missingReturns,
    String previewUrl,
    boolean emailEnabled,
    List<String> emailed,
    List<String> notEmailed,
    List<Task> tasks,
    List<Question> questions,
    MissingDocuments documents,
    boolean asksWhy) {
  /**
   * A task of sending the papers.
   *
   * @param obstacle why sending will not complete it; empty if it will
   * @param manualUrl the URL for recording that the papers were sent another way
   */
  public record Task(
      String name, List<String> guidance, Link inCase, String obstacle, String manualUrl) {}

  static SendPackPanel of(PackDispatch dispatch, boolean emailEnabled, FormView form) {
    Caller caller = dispatch.meeting().caller();
    MeetingStatus meeting = dispatch.meeting().status();
    String meetingUrl = MeetingPage.address(caller, meeting.body(), meeting.meeting());
    Map<Boolean, List<String>> byEmail =
        dispatch.recipients().stream()
            .collect(
                Collectors.partitioningBy(
                    to -> emailEnabled && to.hasEmail(),
                    Collectors.mapping(PackDispatch.Recipient::name, Collectors.toList())));
    PackDispatch.Contents contents = dispatch.contents();
    boolean pending = !contents.papers().isEmpty();
    return new SendPackPanel(
        meetingUrl,
        meeting.cancelled(),
        contents.papers(),
        pending && contents.number() > 1,
        !pending && dispatch.status().sent().isPresent(),
        contents.missingReturns(),
        pending && contents.built() ? meetingUrl + "/packs/" + contents.number() : "",
        emailEnabled,
        byEmail.getOrDefault(true, List.of()),
        byEmail.getOrDefault(false, List.of()),
        dispatch.tasks().stream().map(task -> task(task, caller)).toList(),
        Question.all(dispatch.openQuestions(), form),
        new MissingDocuments(dispatch),
        form.asksWhy() || dispatch.needsReason());
  }

  /** Whether the papers belong to several cases or items, so that each must say which. */
  public boolean namesGroups() {
    return papers.stream()
            .map(PackDispatch.Paper::group)
            .filter(group -> !group.isEmpty())
            .distinct()
            .count()
        > 1;
  }

  public String button() {
    String what = late ? "the late papers" : "the pack";
    return emailed.isEmpty() ? "Mark " + what + " as sent" : "Send " + what;
  }

  private static Task task(PackDispatch.Task task, Caller caller) {
    String caseUrl = CaseHeader.url(caller, task.reference());
    return new Task(
        task.name(),
        task.guidance(),
        Link.to(task.reference(), caseUrl),
        task.obstacle().orElse(""),
        MeetingTaskLinks.manualUrl(caseUrl, task.review(), task.step()));
  }

  /** Returns the policy's guidance on sending the papers, once for all the cases. */
  public List<String> guidance() {
    return tasks.stream().flatMap(task -> task.guidance().stream()).distinct().toList();
  }

  /** Returns the message that says truthfully who was emailed. */
  FlashMessage confirmation() {
    if (emailed.isEmpty()) {
      return late ? FlashMessage.LATE_PAPERS_NOT_EMAILED : FlashMessage.PACK_NOT_EMAILED;
    }
    if (notEmailed.isEmpty()) {
      return late ? FlashMessage.LATE_PAPERS_SENT : FlashMessage.PACK_SENT;
    }
    return late ? FlashMessage.LATE_PAPERS_SENT_TO_SOME : FlashMessage.PACK_SENT_TO_SOME;
  }
}
