package org.candour.web.meetings;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.candour.application.meetings.MeetingView;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.messaging.mail.MailView;
import org.candour.domain.rule.Sentence;

/** Builds the warning that names the members who cannot be emailed about a meeting. */
@ApplicationScoped
public class MeetingEmailWarning {
  @Inject MailService mailService;
  @Inject EmailAvailability email;

  /** Returns the warning, or an empty string if there is none. */
  public String of(MeetingView view) {
    if (!view.caller().canManageMeetings()) {
      return "";
    }
    if (!email.isEnabled(view.caller())) {
      return "Email is not set up here. Tell members yourself about this meeting and any changes.";
    }
    List<String> names =
        mailService.view(view.caller().user()).stream()
            .flatMap(mail -> mail.unreached().stream())
            .filter(
                person ->
                    view.expected().stream()
                        .anyMatch(invitee -> invitee.person().equals(person.person())))
            .map(MailView.Unreached::name)
            .toList();
    return names.isEmpty()
        ? ""
        : "We have no email address for "
            + Sentence.or(names)
            + ". Tell them yourself about this meeting and any changes.";
  }
}
