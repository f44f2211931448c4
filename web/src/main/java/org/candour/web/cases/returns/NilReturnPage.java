package org.candour.web.cases.returns;

import java.util.List;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.returns.ReturnView;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.form.Option;
import org.candour.web.common.form.Question;

/**
 * View model of the page that confirms a nil return.
 *
 * @param subject the name and date of birth of the person that the request is about
 * @param options the types of nil return
 * @param hasDraft whether any answer has been saved, which will not be sent
 * @param files the names of the attached files, which will be sent
 */
public record NilReturnPage(
    String subject,
    String agency,
    List<Question.Pick> options,
    boolean hasDraft,
    List<String> files,
    String action) {

  static NilReturnPage of(ReturnView view, Option option, List<FileView> files) {
    return new NilReturnPage(
        CaseSubject.of(view.inCase().assessment().facts()).displayText(),
        view.agencyName(),
        view.agencyReturn().nilResponses().stream()
            .map(nil -> new Question.Pick(nil.id(), nil.label(), nil.equals(option)))
            .toList(),
        !view.answers().isEmpty(),
        files.stream().map(FileView::name).toList(),
        ReturnPage.url(view));
  }
}
