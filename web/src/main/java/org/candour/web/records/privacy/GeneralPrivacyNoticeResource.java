package org.candour.web.records.privacy;

import jakarta.ws.rs.Path;
import org.candour.web.common.PublicPage;

/** Serves the general privacy notice, for pages that belong to no partnership. */
@Path("privacy")
@PublicPage
public class GeneralPrivacyNoticeResource extends PublicPrivacyNoticeResource {}
