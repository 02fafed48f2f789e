import site_settings

site_settings.apply()
