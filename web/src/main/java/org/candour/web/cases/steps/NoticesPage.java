package org.candour.web.cases.steps;

import java.util.List;
import org.candour.domain.form.Option;
import org.candour.web.common.Link;

/** View model of the page on which the notices of one decision are sent together. */
public record NoticesPage(String caseTitle, String action, String back, List<Notice> notices) {
  /**
   * One notice, with the ways to deal with it.
   *
   * @param page its task's name, linked to the page of its own step
   */
  public record Notice(String field, Link page, String hint, List<Option> options) {}
}
