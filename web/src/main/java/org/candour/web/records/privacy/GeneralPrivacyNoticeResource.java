package org.candour.web.records.privacy;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.Path;
import org.candour.web.common.PublicPage;

/** Serves the general privacy notice, for pages that belong to no partnership. */
@Path("privacy")
@RequestScoped
@PublicPage
public class GeneralPrivacyNoticeResource extends PublicPrivacyNoticeResource {}
