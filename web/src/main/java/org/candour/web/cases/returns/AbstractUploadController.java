package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnUploadService;
import org.candour.application.cases.returns.ReturnView;

/** A request from a user who may upload one agency's return. */
public abstract class AbstractUploadController extends AbstractReturnController {
  @Inject ReturnUploadService uploads;

  ReturnView open() {
    return found(uploads.view(user(), new ReturnLocator(reference, review, step, agency)));
  }
}
