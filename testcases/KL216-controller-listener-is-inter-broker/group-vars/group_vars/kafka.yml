between: controller
