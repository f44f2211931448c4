package org.candour.application.reporting.history;

import java.util.List;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.framework.Framework;
import org.candour.domain.learning.Themes;

/** Turns the ids in imported history into the policy's names. */
public record HistoryNames(Framework framework, Themes allThemes) {
  static HistoryNames of(RequestContext request) {
    return new HistoryNames(request.framework(), request.data().history().themes(request.today()));
  }

  /** Returns an agency's name; empty for an action that no one agency owns. */
  public String agency(String id) {
    return id.isEmpty() ? "" : framework.register().agencyName(id);
  }

  public List<String> themes(List<String> ids) {
    return allThemes.names(ids);
  }
}
