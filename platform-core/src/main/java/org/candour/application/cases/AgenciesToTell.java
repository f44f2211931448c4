package org.candour.application.cases;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.RequestChangeNotifier;
import org.candour.engine.text.NameComparator;

/**
 * The agencies that still owe something in a case, by whether they are emailed if it is closed as a
 * mistake.
 */
public record AgenciesToTell(List<String> emailed, List<String> notEmailed) {
  static AgenciesToTell of(
      RequestContext request, RequestContext.OpenedCase opened, boolean sendsEmail) {
    List<RequestChangeNotifier.Recipients> owing =
        new RequestChangeNotifier(MailEnqueuer.of(request), opened.row().id())
            .ofClosure(opened.caseFile(), opened.assessment());
    List<String> emailed = names(owing.stream().filter(each -> sendsEmail && !each.isEmpty()));
    return new AgenciesToTell(
        emailed, names(owing.stream()).stream().filter(name -> !emailed.contains(name)).toList());
  }

  private static List<String> names(Stream<RequestChangeNotifier.Recipients> owing) {
    return owing
        .map(each -> each.task().owner().name())
        .distinct()
        .sorted(NameComparator.UK)
        .toList();
  }
}
